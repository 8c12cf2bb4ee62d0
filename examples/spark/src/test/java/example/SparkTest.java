package example;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.File;
import java.util.List;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.Trigger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Archives a topic as Parquet with Structured Streaming. A second query resumes from the first one's checkpoint. */
class SparkTest {
    @RegisterExtension
    static final KafkaCluster KAFKA = new KafkaCluster();

    @Test
    void eachOrderIsArchivedOnce(@TempDir File folder) throws Exception {
        String topic = KAFKA.createTopic("orders", 3);
        List<String> orders = KafkaCluster.orders(1000);
        // Spark writes through Hadoop's FileSystem API. The URI's scheme, here file:, selects the implementation.
        var root = new Path(folder.toURI());
        var output = new Path(root, "orders");
        var checkpoint = new Path(root, "checkpoint");

        try (SparkSession spark = SparkSession.builder()
                .master("local[2]")
                .config("spark.driver.host", "localhost")
                .config("spark.ui.enabled", false)
                .getOrCreate()) {
            KAFKA.produce(topic, orders.subList(0, 500));
            archive(spark, topic, output, checkpoint);
            KAFKA.produce(topic, orders.subList(500, 1000));
            archive(spark, topic, output, checkpoint);

            FileSystem files = output.getFileSystem(spark.sparkContext().hadoopConfiguration());
            assertNotEquals(0, files.globStatus(new Path(output, "*.parquet")).length);
            List<String> archived = spark.read().parquet(output.toString()).as(Encoders.STRING()).collectAsList();
            assertIterableEquals(orders, archived.stream().sorted().toList());
        }
    }

    /** Appends the records that arrived since the checkpoint, then stops. */
    private static void archive(SparkSession spark, String topic, Path output, Path checkpoint) throws Exception {
        spark.readStream()
                .format("kafka")
                .option("kafka.bootstrap.servers", KAFKA.bootstrapServers())
                .option("subscribe", topic)
                .option("startingOffsets", "earliest")
                .load()
                .selectExpr("CAST(value AS STRING) AS order_id")
                .writeStream()
                .format("parquet")
                .option("checkpointLocation", checkpoint.toString())
                .trigger(Trigger.AvailableNow())
                .start(output.toString())
                .awaitTermination();
    }
}
