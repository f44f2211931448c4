package org.candour.deploy.files;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.candour.application.cases.files.ClamAvClient;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.store.files.ChunkStore;
import org.candour.document.convert.OfficeConverter;
import org.candour.persistence.s3.S3ChunkStore;
import org.eclipse.microprofile.config.Config;

/**
 * Produces the file storage configuration from the {@code candour.files.*} settings. The launcher
 * has already validated them and generated a key if none was configured.
 */
@SingletonBean
public class FileStorageProducer {
  private static final long MEGABYTE = 1024L * 1024;

  private final Config config;

  @Inject
  public FileStorageProducer(Config config) {
    this.config = config;
  }

  @Produces
  @Singleton
  FileStorageConfig vault() {
    try {
      FileKeys keys = FileKeys.read(Path.of(config.getValue("candour.files.key", String.class)));
      return new FileStorageConfig(
          keys,
          S3ChunkStore.fromSettings(name -> config.getOptionalValue(name, String.class))
              .map(ChunkStore.class::cast),
          setting("scanner").map(FileStorageProducer::scanner),
          setting("largest")
              .map(megabytes -> Long.parseLong(megabytes) * MEGABYTE)
              .orElse(FileStorageConfig.DEFAULT_MAX_SIZE),
          converter());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<OfficeConverter> converter() {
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
    return config.getOptionalValue("candour.files." + name, String.class);
  }

  private static ClamAvClient scanner(String address) {
    int colon = address.lastIndexOf(':');
    return new ClamAvClient(
        InetSocketAddress.createUnresolved(
            address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
  }
}
