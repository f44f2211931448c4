/**
 * File attachments on cases, steps and meetings: streamed upload, chunked encryption, virus
 * scanning, download and erasure.
 *
 * <p>The entry point is {@link org.candour.casework.files.AttachmentService}. {@link
 * org.candour.casework.files.FileKind} detects a file's type from its first bytes.
 */
@NullMarked
package org.candour.casework.files;

import org.jspecify.annotations.NullMarked;
