/**
 * File attachments on cases, steps and meetings: streamed upload, chunked encryption, virus
 * scanning, download and erasure.
 *
 * <p>The entry point is {@link org.candour.application.cases.files.AttachmentService}. {@link
 * org.candour.application.cases.files.FileKind} detects a file's type from its content.
 */
@NullMarked
package org.candour.application.cases.files;

import org.jspecify.annotations.NullMarked;
