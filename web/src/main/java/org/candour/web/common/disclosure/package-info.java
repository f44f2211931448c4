/** The page on which the business unit resolves what the disclosure check refers to it. */
@NullMarked
package org.candour.web.common.disclosure;

import org.jspecify.annotations.NullMarked;
