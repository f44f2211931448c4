/** What the service asks of an uploaded file. Every answer comes from a worker process. */
@NullMarked
package org.candour.document.read.upload;

import org.jspecify.annotations.NullMarked;
