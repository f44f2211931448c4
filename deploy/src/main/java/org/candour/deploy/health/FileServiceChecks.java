package org.candour.deploy.health;

import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import org.candour.application.cases.files.ClamAvClient;
import org.candour.application.cases.files.FileSize;
import org.candour.application.common.store.files.ChunkStore;
import org.candour.deploy.check.CheckResult;
import org.candour.document.write.convert.OfficeConverter;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Tries the file store, the virus scanner and LibreOffice, for the metrics and the command. */
public final class FileServiceChecks {
  private static final PartnershipId FOLDER = new PartnershipId("health-check");

  /** One name for each process, so that a bucket that refuses deletion does not fill up. */
  private static final String PROBE = UUID.randomUUID().toString();

  private FileServiceChecks() {}

  /** Writes, reads and deletes an object. */
  static CheckResult store(ChunkStore store) {
    ByteString content = ByteString.utf8(UUID.randomUUID().toString());
    try {
      store.put(FOLDER, PROBE, 0, content);
      boolean same;
      try {
        same = store.get(FOLDER, PROBE, 0).equals(content);
      } finally {
        store.remove(FOLDER, PROBE, 0);
      }
      return same
          ? CheckResult.ok("A test object was written, read and deleted.")
          : CheckResult.failure(
              "The bucket returned something other than was written. Check candour.files.store.");
    } catch (IOException e) {
      return CheckResult.failure(
          e.getMessage()
              + ". Check that the bucket in candour.files.store exists, and that its region and"
              + " keys allow putting, getting and deleting objects.");
    }
  }

  /** Scans a harmless file of this many bytes. */
  static CheckResult scanner(ClamAvClient scanner, long size) {
    ClamAvClient.ScanResult result = scanner.probe(size);
    if (result.tooLarge()) {
      return CheckResult.failure(
          "ClamAV cannot check a file of the size in candour.files.largest. Raise its"
              + " StreamMaxLength, MaxFileSize and MaxScanSize.");
    }
    return result.answered()
        ? CheckResult.ok("ClamAV scanned a test file of " + FileSize.format(size) + ".")
        : CheckResult.failure(
            ("ClamAV at %s:%d gave no verdict. Check candour.files.scanner, that clamd has loaded its"
                    + " signatures, and that its StreamMaxLength is above candour.files.largest.")
                .formatted(scanner.address().getHostString(), scanner.address().getPort()));
  }

  /** Converts a short document to PDF. */
  static CheckResult converter(OfficeConverter converter) {
    try {
      converter.convertSample();
    } catch (IOException e) {
      return CheckResult.failure(
          converter.program() + " did not convert a test document",
          e,
          "Install LibreOffice Writer, Calc and Impress, or set candour.files.converter to none.");
    } catch (TimeoutException e) {
      return CheckResult.failure(
          "%s did not convert a test document in %d seconds. Check the host's load and candour.files.converter.seconds."
              .formatted(converter.program(), converter.timeLimit().toSeconds()));
    }
    return networkWarning(converter)
        .map(CheckResult::warning)
        .orElse(CheckResult.ok("A test document was converted, without network access."));
  }

  /** Returns a warning unless the converter is cut off from the network. */
  public static Optional<String> networkWarning(OfficeConverter converter) {
    return converter.runsWithoutNetwork()
        ? Optional.empty()
        : Optional.of(
            "LibreOffice opens uploaded files with access to the network, because this user cannot"
                + " run \"unshare --map-current-user --net\". Allow user namespaces, or set"
                + " candour.files.converter to none. In the container image, where Docker forbids"
                + " them, set it to /opt/candour/confined-soffice.");
  }
}
