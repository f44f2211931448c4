/** The pathway editor, the one-page forms that it opens, and the overview tables of a draft. */
@NullMarked
package org.candour.web.policy.builder;

import org.jspecify.annotations.NullMarked;
