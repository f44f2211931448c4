package org.candour.deploy;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.logging.LogRecord;
import java.util.logging.StreamHandler;

/** Writes each log record to standard output at once, for a container runtime or the journal. */
public final class StandardOutputHandler extends StreamHandler {
  public StandardOutputHandler() throws IOException {
    setEncoding(StandardCharsets.UTF_8.name());
    setOutputStream(new FileOutputStream(FileDescriptor.out));
  }

  @Override
  public synchronized void publish(LogRecord record) {
    super.publish(record);
    flush();
  }

  /** Leaves standard output open for the launcher's own messages. */
  @Override
  public synchronized void close() {
    flush();
  }
}
