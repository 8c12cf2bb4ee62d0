### The external systems that example applications write to: an order ledger and a search index.

outside-title = External systems
outside-ledger = Ledger
outside-caption = External ledger: orders booked by applications
outside-column-entry = Entry
outside-column-order = Order
outside-column-customer = Customer
outside-column-amount = Amount
outside-column-record = Record
outside-column-note = Note
outside-empty = No orders have been booked yet.
outside-search = Search index
outside-search-caption = External search index: most recently indexed documents
outside-column-document = Document
outside-column-index = Index
outside-column-text = Text
outside-no-documents = No documents yet.
outside-index =
    { $count ->
        [one] { $name }: 1 document
       *[other] { $name }: { $documents } documents
    }
outside-duplicate-documents =
    { $count ->
        [one] 1 duplicate
       *[other] { $count } duplicates
    }
outside-document-duplicated = indexed { $times } times
outside-document-overwritten = overwritten, version { $version }
outside-entries-single-order =
    { $count ->
        [one] 1 entry for 1 order
       *[other] { $entries } entries for 1 order
    }
outside-entries =
    { $count ->
        [one] 1 entry for { $orders } orders
       *[other] { $entries } entries for { $orders } orders
    }
outside-duplicate-orders = { $count } booked more than once
outside-ignored =
    { $count ->
        [one] 1 duplicate ignored
       *[other] { $count } duplicates ignored
    }
outside-duplicate = duplicate
outside-repeated-duplicate = duplicate, booked { $times } times
