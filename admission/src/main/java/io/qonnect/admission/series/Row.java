package io.qonnect.admission.series;

import java.util.List;

/**
 * A row of a CSV file, with the number of the line in which the row begins. Empty cells at the end of the row are left
 * out.
 */
record Row(int line, List<String> cells) {
    String cell(int column) {
        return column < cells.size() ? cells.get(column) : "";
    }
}
