/** Pages that present a partnership's policy in plain language, for reading and approval. */
@NullMarked
package org.candour.web.policy;

import org.jspecify.annotations.NullMarked;
