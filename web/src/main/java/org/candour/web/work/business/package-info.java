/** The Business page, the records of each group, and adding business. */
@NullMarked
package org.candour.web.work.business;

import org.jspecify.annotations.NullMarked;
