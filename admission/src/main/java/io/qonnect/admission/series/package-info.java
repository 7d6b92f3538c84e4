/** Reads time series from CSV files in the formats that data websites and spreadsheets export, for {@code backtest} and the CSV source. */
@NullMarked
package io.qonnect.admission.series;

import org.jspecify.annotations.NullMarked;
