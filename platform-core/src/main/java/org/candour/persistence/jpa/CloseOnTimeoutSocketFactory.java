package org.candour.persistence.jpa;

import com.mysql.cj.conf.PropertySet;
import com.mysql.cj.protocol.StandardSocketFactory;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import org.candour.application.common.store.DatabaseBudget;

/**
 * A driver socket factory whose sockets close on a read timeout. Otherwise, closing a TLS 1.3
 * connection would wait the full timeout again for the server's closing message.
 *
 * <p>Every statement's result arrives here, so this is also where a request's {@link
 * DatabaseBudget} is spent and enforced.
 */
public final class CloseOnTimeoutSocketFactory extends StandardSocketFactory {
  @Override
  protected Socket createSocket(PropertySet settings) {
    return new Socket() {
      @Override
      public InputStream getInputStream() throws IOException {
        return new CloseOnTimeoutStream(this, super.getInputStream());
      }
    };
  }

  /** Closes the stream, and so the socket, when a read times out. */
  private static final class CloseOnTimeoutStream extends FilterInputStream {
    private final Socket socket;

    CloseOnTimeoutStream(Socket socket, InputStream in) {
      super(in);
      this.socket = socket;
    }

    @Override
    public int read(byte[] into, int from, int maximum) throws IOException {
      long begun = System.nanoTime();
      try {
        return readWithinBudget(into, from, maximum);
      } catch (SocketTimeoutException late) {
        close();
        throw late;
      } finally {
        DatabaseBudget.waitedSince(begun);
      }
    }

    private int readWithinBudget(byte[] into, int from, int maximum) throws IOException {
      long remaining = DatabaseBudget.remainingNanos();
      if (remaining <= 0) {
        throw new SocketTimeoutException("The request has waited too long for the database");
      }
      long millis = TimeUnit.NANOSECONDS.toMillis(remaining) + 1;
      int usual = socket.getSoTimeout();
      if (millis >= (usual == 0 ? Integer.MAX_VALUE : usual)) { // zero means no timeout
        return in.read(into, from, maximum);
      }
      socket.setSoTimeout((int) millis);
      int read = in.read(into, from, maximum);
      socket.setSoTimeout(usual); // after a failure, the connection is not used again
      return read;
    }
  }
}
