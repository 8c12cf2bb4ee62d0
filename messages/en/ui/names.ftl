### Names of nodes, clients and requests. A node's name is used inside sentences; the page capitalizes it where needed.

name-laptop = laptop
name-controller = controller { $id }
name-zookeeper = ZooKeeper { $id }
name-broker = broker { $id }
name-logged-by = { $node }: { $text }
name-state-running = running
name-state-paused = paused
name-state-stopping = stopping
name-state-down = down
name-state-no-power = no power
name-producer = Producer
name-consumer = Consumer
name-processor = Processor
name-admin = Admin
name-response = { $api } response
name-request = { $api } request
