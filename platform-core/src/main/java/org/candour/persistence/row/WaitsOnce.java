package org.candour.persistence.row;

import com.mysql.cj.conf.PropertySet;
import com.mysql.cj.protocol.StandardSocketFactory;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;

/**
 * Makes the driver's sockets, each of which is closed when an answer has not come in time. To end a
 * connection with TLS 1.3, Java would wait as long once more for the server's last word.
 */
public final class WaitsOnce extends StandardSocketFactory {
  @Override
  protected Socket createSocket(PropertySet settings) {
    return new Socket() {
      @Override
      public InputStream getInputStream() throws IOException {
        return new Answers(super.getInputStream());
      }
    };
  }

  /** Closing the stream of a socket closes the socket. */
  private static final class Answers extends FilterInputStream {
    Answers(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
      try {
        return in.read(into, from, most);
      } catch (SocketTimeoutException late) {
        close();
        throw late;
      }
    }
  }
}
