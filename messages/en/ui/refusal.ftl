### Kafka error codes with a short explanation. $error is the name of the code, such as NOT_ENOUGH_REPLICAS.

refusal-fenced-by-newer = { $error } (fenced by a newer producer with transactional.id={ $id })
refusal-fenced = { $error } (the transaction timed out, or a newer producer has the same transactional.id)
refusal-min-isr = { $error } (the ISR was below min.insync.replicas)
refusal-batch-too-large = { $error } (the batch exceeds max.message.bytes)
refusal-segment-too-small = { $error } (the batch exceeds segment.bytes)
refusal-invalid-record = { $error } (the record failed validation)
refusal-invalid-timestamp = { $error } (the timestamp is out of range)
refusal-storage = { $error } (the broker’s disk failed)
refusal-reassigned = { $error } (the consumer’s group membership is no longer valid)
