/** The pages on which the business unit answers a subject access request. */
@NullMarked
package org.candour.web.records.subjectaccess;

import org.jspecify.annotations.NullMarked;
