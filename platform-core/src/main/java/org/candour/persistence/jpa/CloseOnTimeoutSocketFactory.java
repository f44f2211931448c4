package org.candour.persistence.jpa;

import com.mysql.cj.conf.PropertySet;
import com.mysql.cj.protocol.StandardSocketFactory;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;

/**
 * A driver socket factory whose sockets close on a read timeout. Otherwise, closing a TLS 1.3
 * connection would wait the full timeout again for the server's closing message.
 */
public final class CloseOnTimeoutSocketFactory extends StandardSocketFactory {
  @Override
  protected Socket createSocket(PropertySet settings) {
    return new Socket() {
      @Override
      public InputStream getInputStream() throws IOException {
        return new CloseOnTimeoutStream(super.getInputStream());
      }
    };
  }

  /** Closes the stream, and so the socket, when a read times out. */
  private static final class CloseOnTimeoutStream extends FilterInputStream {
    CloseOnTimeoutStream(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] into, int from, int maximum) throws IOException {
      try {
        return in.read(into, from, maximum);
      } catch (SocketTimeoutException late) {
        close();
        throw late;
      }
    }
  }
}
