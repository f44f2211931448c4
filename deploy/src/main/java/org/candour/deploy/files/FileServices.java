package org.candour.deploy.files;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.files.ClamAvClient;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.common.store.files.ChunkStore;
import org.candour.document.write.convert.OfficeConverter;
import org.candour.persistence.s3.S3ChunkStore;

/**
 * Creates the clients that the {@code candour.files.*} settings describe, for the service and for
 * commands alike.
 *
 * @param settings finds a validated setting by its full name
 */
public record FileServices(Function<String, Optional<String>> settings) {
  private static final long MEGABYTE = 1024L * 1024;

  public static FileServices of(Map<String, String> settings) {
    return new FileServices(name -> Optional.ofNullable(settings.get(name)));
  }

  /** Returns the S3 bucket, or empty if files are stored in the database. */
  public Optional<ChunkStore> store() {
    return S3ChunkStore.fromSettings(settings).map(ChunkStore.class::cast);
  }

  public Optional<ClamAvClient> scanner() {
    return setting("scanner").map(FileServices::clamAv);
  }

  /** Returns the maximum file size in bytes. */
  public long largest() {
    return setting("largest")
        .map(megabytes -> Long.parseLong(megabytes) * MEGABYTE)
        .orElse(FileStorageConfig.DEFAULT_MAX_SIZE);
  }

  public Optional<OfficeConverter> converter() {
    Duration timeLimit =
        setting("converter.seconds")
            .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
            .orElse(OfficeConverter.DEFAULT_TIME_LIMIT);
    Optional<String> program = setting("converter");
    return program.isEmpty()
        ? OfficeConverter.installed(timeLimit)
        : program
            .filter(path -> !path.equals("none"))
            .map(path -> new OfficeConverter(Path.of(path), timeLimit));
  }

  private Optional<String> setting(String name) {
    return settings.apply("candour.files." + name);
  }

  private static ClamAvClient clamAv(String address) {
    int colon = address.lastIndexOf(':');
    return new ClamAvClient(
        InetSocketAddress.createUnresolved(
            address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
  }
}
