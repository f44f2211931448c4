/**
 * Form fields, groups and the vocabulary of facts: which answers are valid and which are missing.
 * Depends only on the domain's criteria, time and rule types.
 */
@NullMarked
package org.candour.domain.form;

import org.jspecify.annotations.NullMarked;
