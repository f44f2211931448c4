/**
 * A partnership's working calendar: its region's bank holidays plus its own closure days. Depends
 * on the domain's time types and on Jollyday, which supplies the bank holidays.
 */
@NullMarked
package org.candour.config.calendar;

import org.jspecify.annotations.NullMarked;
