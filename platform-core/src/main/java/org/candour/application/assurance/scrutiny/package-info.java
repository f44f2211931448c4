/** The scrutineer's samples, audits and diary. */
@NullMarked
package org.candour.application.assurance.scrutiny;

import org.jspecify.annotations.NullMarked;
