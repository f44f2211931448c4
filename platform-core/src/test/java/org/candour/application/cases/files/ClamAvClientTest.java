package org.candour.application.cases.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClamAvClientTest {
  @Test
  void a_file_beyond_a_limit_is_too_large_and_not_a_virus() throws IOException {
    try (FakeClamAvServer server = new FakeClamAvServer()) {
      assertThat(server.scanner().probe(FakeClamAvServer.LIMIT).answered()).isTrue();
      assertThat(server.scanner().probe(FakeClamAvServer.LIMIT + 1))
          .isEqualTo(new ClamAvClient.ScanResult(false, Optional.empty(), true));
    }
  }

  @Test
  void a_daemon_that_stops_reading_does_not_hold_the_upload() throws IOException {
    try (ServerSocket frozen = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      ClamAvClient client =
          new ClamAvClient(
              (InetSocketAddress) frozen.getLocalSocketAddress(), Duration.ofSeconds(1));

      assertTimeoutPreemptively(
          Duration.ofSeconds(20), () -> assertThat(client.probe(100_000_000).answered()).isFalse());
    }
  }
}
