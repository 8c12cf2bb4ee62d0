group-unknown-task = The group assigned task { $task }, which does not fit this topology. Give each application its own application.id.
