package org.candour.deploy.production;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Debian's clamd, with the limits that the manual gives. It knows one harmless signature, and
 * downloads no others.
 */
final class ClamAvServer {
  /** A file that contains this text is reported as infected. */
  static final String MARKER = "CANDOUR-TRIAL-MARKER";

  static final String VIRUS = "Trial.Marker";

  private final int port = StablePorts.next();

  ClamAvServer(UnprivilegedHost host) throws IOException, InterruptedException {
    Path programs = host.copy(Downloads.fromDebian("clamav-daemon"), "clamav");
    Path signatures = host.directory("clamav/signatures");
    host.write(
        "clamav/signatures/trial.ndb",
        VIRUS + ":0:*:" + HexFormat.of().formatHex(MARKER.getBytes(US_ASCII)) + "\n");
    Path configuration =
        host.write(
            "clamav/clamd.conf",
            """
            Foreground yes
            DatabaseDirectory %s
            TCPAddr 127.0.0.1
            TCPSocket %d
            StreamMaxLength 110M
            MaxFileSize 110M
            MaxScanSize 400M
            AlertExceedsMax yes
            """
                .formatted(signatures, port));
    host.start(
            "clamd",
            Downloads.libraries(programs),
            List.of(programs + "/usr/sbin/clamd", "-c", configuration.toString()))
        .awaitPort(port);
  }

  /** Returns the service's settings for this scanner. */
  Map<String, String> settings() {
    return Map.of("CANDOUR_FILES_SCANNER", "127.0.0.1:" + port);
  }
}
