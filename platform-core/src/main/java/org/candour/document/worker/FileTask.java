package org.candour.document.worker;

import java.io.IOException;
import java.io.Serializable;

/**
 * Work on a file's content, which is sent to a worker with the values that it captures.
 *
 * @param <R> the result: records, enums and immutable collections of {@code org.candour.document}
 * @param <E> the task's own refusal. An I/O or runtime exception means that the file is damaged.
 */
@FunctionalInterface
public interface FileTask<R, E extends Exception> extends Serializable {
  R run(byte[] content) throws E, IOException, UnreadableFileException;
}
