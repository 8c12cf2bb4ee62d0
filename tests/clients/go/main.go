// franz-go against the brokers at the first argument: one line a capability, as tests/clients/README.md says.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

// Only for what never comes: a busy machine is slow.
const limit = 2 * time.Minute

// suite holds what all capabilities use.
type suite struct {
	server string
	admin  *kadm.Client
}

func (s *suite) client(options ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(append([]kgo.Opt{kgo.SeedBrokers(s.server)}, options...)...)
	must(err)
	return client
}

// must ends a capability: check turns what is thrown here into its verdict.
func must(err error) {
	if err != nil {
		panic(err)
	}
}

func equal(found, wanted any) {
	if fmt.Sprint(found) != fmt.Sprint(wanted) {
		panic(fmt.Errorf("%v instead of %v", found, wanted))
	}
}

// soon repeats what fails: brokers hear of a change one after the other, and the client asks any of them.
func soon(attempt func()) {
	fails := func() (failed bool) {
		defer func() { failed = recover() != nil }()
		attempt()
		return false
	}
	for end := time.Now().Add(limit); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		if !fails() {
			return
		}
	}
	attempt()
}

func within() context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	context.AfterFunc(ctx, cancel)
	return ctx
}

func numbers(count int) []string {
	all := make([]string, count)
	for n := range all {
		all[n] = strconv.Itoa(n)
	}
	return all
}

func (s *suite) create(topic string, partitions int32) string {
	_, err := s.admin.CreateTopic(within(), partitions, 3, nil, topic)
	must(err)
	return topic
}

func (s *suite) produce(topic string, partition int32, values []string, options ...kgo.Opt) {
	producer := s.client(append(options, kgo.RecordPartitioner(kgo.ManualPartitioner()))...)
	defer producer.Close()
	for _, value := range values {
		producer.Produce(within(), &kgo.Record{Topic: topic, Partition: partition, Value: []byte(value)}, func(_ *kgo.Record, err error) {
			if err != nil {
				fmt.Fprintln(os.Stderr, err)
			}
		})
	}
	must(producer.Flush(within()))
}

// read gives the next values, fewer if they do not come in time.
func read(consumer *kgo.Client, count int) []string {
	var values []string
	for ctx := within(); len(values) < count && ctx.Err() == nil; {
		consumer.PollFetches(ctx).EachRecord(func(r *kgo.Record) { values = append(values, string(r.Value)) })
	}
	return values
}

func (s *suite) fromStart(topic string, count int, options ...kgo.Opt) []string {
	at := map[string]map[int32]kgo.Offset{topic: {0: kgo.NewOffset().AtStart()}}
	consumer := s.client(append(options, kgo.ConsumePartitions(at))...)
	defer consumer.Close()
	return read(consumer, count)
}

func (s *suite) metadata() {
	found, err := s.admin.BrokerMetadata(within())
	must(err)
	equal(found.Brokers.NodeIDs(), []int{1, 2, 3})
}

func (s *suite) codecs() {
	topic, wanted := s.create("go-codecs", 1), []string{}
	codecs := []kgo.CompressionCodec{
		kgo.NoCompression(), kgo.GzipCompression(), kgo.SnappyCompression(), kgo.Lz4Compression(), kgo.ZstdCompression(),
	}
	for n, codec := range codecs {
		value := fmt.Sprintf("%0500d", n)
		wanted = append(wanted, value)
		s.produce(topic, 0, []string{value}, kgo.ProducerBatchCompression(codec))
	}
	equal(s.fromStart(topic, len(codecs)), wanted)
}

// This client is idempotent unless told otherwise.
func (s *suite) idempotent() {
	topic := s.create("go-idempotent", 1)
	s.produce(topic, 0, numbers(200), kgo.MaxBufferedRecords(7))
	s.produce(topic, 0, []string{"end"})
	equal(s.fromStart(topic, 201), append(numbers(200), "end"))
}

func (s *suite) transactional() {
	topic := s.create("go-transactional", 1)
	producer := s.client(kgo.TransactionalID("go-tx"), kgo.DefaultProduceTopic(topic))
	defer producer.Close()
	for _, value := range []string{"a", "b", "c"} {
		must(producer.BeginTransaction())
		must(producer.ProduceSync(within(), kgo.StringRecord(value)).FirstErr())
		must(producer.EndTransaction(within(), kgo.TransactionEndTry(value != "b")))
	}
	equal(s.fromStart(topic, 2, kgo.FetchIsolationLevel(kgo.ReadCommitted())), []string{"a", "c"})
}

func (s *suite) consume() {
	topic := s.create("go-consume", 1)
	s.produce(topic, 0, numbers(100))
	at := map[string]map[int32]kgo.Offset{topic: {0: kgo.NewOffset().At(60)}}
	consumer := s.client(kgo.ConsumePartitions(at))
	defer consumer.Close()
	equal(read(consumer, 40), numbers(100)[60:])
}

func (s *suite) member(group, topic string, assigned chan<- int) *kgo.Client {
	count := 0
	told := func(sign int) func(context.Context, *kgo.Client, map[string][]int32) {
		return func(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
			count += sign * len(partitions[topic])
			assigned <- count
		}
	}
	return s.client(kgo.ConsumerGroup(group), kgo.ConsumeTopics(topic), kgo.DisableAutoCommit(),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()), kgo.SessionTimeout(6*time.Second), kgo.HeartbeatInterval(500*time.Millisecond),
		kgo.OnPartitionsAssigned(told(1)), kgo.OnPartitionsRevoked(told(-1)), kgo.OnPartitionsLost(told(-1)))
}

func await(counts <-chan int, wanted int) {
	for end := time.After(limit); ; {
		select {
		case count := <-counts:
			if count == wanted {
				return
			}
		case <-end:
			panic(fmt.Errorf("never had %d partitions", wanted))
		}
	}
}

func (s *suite) group() {
	topic := s.create("go-group", 4)
	firstHas, secondHas := make(chan int, 100), make(chan int, 100)
	first := s.member("go-group", topic, firstHas)
	defer first.Close()
	await(firstHas, 4)
	second := s.member("go-group", topic, secondHas)
	await(secondHas, 2)
	second.Close()
	await(firstHas, 4)
	for partition := range int32(4) {
		s.produce(topic, partition, []string{strconv.Itoa(int(partition))})
	}
	values := read(first, 4)
	slices.Sort(values)
	equal(values, numbers(4))
}

func (s *suite) commit() {
	topic, ignored := s.create("go-commit", 1), make(chan int, 100)
	s.produce(topic, 0, numbers(10))
	first := s.member("go-commit", topic, ignored)
	equal(read(first, 10), numbers(10))
	first.Close()
	must(s.admin.CommitAllOffsets(within(), "go-commit", kadm.OffsetsFromRecords(kgo.Record{Topic: topic, Offset: 3})))
	second := s.member("go-commit", topic, ignored)
	defer second.Close()
	equal(read(second, 6), numbers(10)[4:])
}

func (s *suite) administer() {
	topic := s.create("go-admin", 2)
	soon(func() {
		details, err := s.admin.ListTopics(within(), topic)
		must(err)
		equal(details[topic].Partitions.NumReplicas(), 3)
	})
	value := "1234"
	soon(func() {
		changed, err := s.admin.AlterTopicConfigs(within(), []kadm.AlterConfig{{Name: "retention.ms", Value: &value}}, topic)
		must(errors.Join(err, changed[0].Err))
	})
	soon(func() {
		configs, err := s.admin.DescribeTopicConfigs(within(), topic)
		must(errors.Join(err, configs[0].Err))
		found := slices.IndexFunc(configs[0].Configs, func(c kadm.Config) bool { return c.Key == "retention.ms" })
		equal(configs[0].Configs[found].MaybeValue(), value)
	})
	deleted, err := s.admin.DeleteTopics(within(), topic)
	must(errors.Join(err, deleted[topic].Err))
}

func (s *suite) brokerDies() {
	topic := s.create("go-dies", 1)
	producer := s.client(kgo.DefaultProduceTopic(topic))
	defer producer.Close()
	for n, value := range numbers(300) {
		switch n {
		case 100:
			fmt.Println("@ kill 2")
		case 200:
			fmt.Println("@ start 2")
		}
		must(producer.ProduceSync(within(), kgo.StringRecord(value)).FirstErr())
		time.Sleep(5 * time.Millisecond)
	}
	equal(s.fromStart(topic, 300), numbers(300))
}

func check(name string, capability func()) {
	defer func() {
		if reason := recover(); reason != nil {
			fmt.Printf("FAIL %s: %v\n", name, reason)
		} else {
			fmt.Println("ok", name)
		}
	}()
	capability()
}

func main() {
	if os.Args[1] == "secured" {
		secured(os.Args[2], os.Args[3])
		return
	}
	s := &suite{server: os.Args[1]}
	s.admin = kadm.NewClient(s.client())
	check("metadata", s.metadata)
	check("codecs", s.codecs)
	check("idempotent", s.idempotent)
	check("transactional", s.transactional)
	check("consume", s.consume)
	check("group", s.group)
	check("commit", s.commit)
	check("admin", s.administer)
	check("broker dies", s.brokerDies)
}
