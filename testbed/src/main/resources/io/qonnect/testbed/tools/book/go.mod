module book

go 1.27.0
