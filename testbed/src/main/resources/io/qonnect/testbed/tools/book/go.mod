module book

go 1.24
