/** Runs the parsers of uploaded files in other processes, so that no file can stop the service. */
@NullMarked
package org.candour.document.worker;

import org.jspecify.annotations.NullMarked;
