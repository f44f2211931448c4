/** A scrutineer's audits, worksheets, reports and diary. */
@NullMarked
package org.candour.application.scrutinyaudit;

import org.jspecify.annotations.NullMarked;
