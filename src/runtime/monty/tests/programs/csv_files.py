import csv
import json
import sys

with open("a.csv", "w", newline="") as file:
    writer = csv.writer(file)
    print(writer.writerow(["id", "note"]))
    writer.writerows([(1, 'a "b", c'), (2.5, "two\nlines"), (), (None,), (4, "é", "extra")])
    writer.writerow(str(n) for n in range(2))
print(open("a.csv", "rb").read())
with open("a.csv", newline="") as file:
    rows = csv.reader(file)
    print(next(rows), [row for row in rows], rows.line_num)
    file.seek(0)
    rows = csv.DictReader(file, restkey="more")
    print(rows.fieldnames)
    for number, row in enumerate(rows):
        print(number, json.dumps(row))
print(list(csv.DictReader(line for line in open("a.csv") if not line.startswith("4"))))
print(list(csv.reader(["a; 'b;c'"], delimiter=";", quotechar="'", skipinitialspace=True)))
for row in csv.DictReader(sys.stdin):
    print(row)

writer = csv.DictWriter(sys.stdout, fieldnames={"a": 1, "b": 2}.keys(), lineterminator="\n", quoting=csv.QUOTE_NONNUMERIC)
writer.writeheader()
writer.writerows([{"a": 1, "b": "x"}, {"b": 2}])
try:
    writer.writerow({"c": 1})
except ValueError as error:
    print(error)
with open("large.csv", "w") as file:
    csv.writer(file, dialect="excel-tab").writerows([n, "x" * 900] for n in range(20))
print(len(list(csv.reader(open("large.csv"), csv.excel_tab))))

for data, encoding in [
    (b"\xef\xbb\xbfa,b\r\n1,2\r\n\r\n", "utf-8"),
    (b"\xef\xbb\xbfa,b\r\n1,2", "utf-8-sig"),
    (b"a,b\r1,2\r", None),
    ("a,b\r\né,2\r\n".encode("utf-16"), "utf-16"),
    (b"a,b\n\xe9,2\n", "ISO-8859-1"),
    (b"", None),
]:
    with open("saved.csv", "wb") as file:
        file.write(data)
    print(list(csv.DictReader(open("saved.csv", newline="", encoding=encoding))))
try:
    next(csv.reader(open("a.csv", "rb")))
except csv.Error as error:
    print(error)
list(csv.reader(['"a"b'], strict=True))
