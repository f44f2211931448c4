package org.candour.deploy.files;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.candour.casework.files.FileKeys;
import org.candour.casework.files.Scanner;
import org.candour.casework.files.Vault;
import org.candour.casework.store.files.PieceStore;
import org.candour.persistence.outside.Bucket;
import org.eclipse.microprofile.config.Config;

/**
 * Produces the file storage configuration from the {@code candour.files.*} settings. The launcher
 * has already validated them and generated a key if none was configured.
 */
@ApplicationScoped
public class FilesConfig {
  private static final long MEGABYTE = 1024L * 1024;

  private final Config config;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected FilesConfig() {
    this.config = null;
  }

  @Inject
  public FilesConfig(Config config) {
    this.config = config;
  }

  @Produces
  @Singleton
  Vault vault() {
    try {
      FileKeys keys = FileKeys.read(Path.of(config.getValue("candour.files.key", String.class)));
      return new Vault(
          keys,
          setting("store").map(this::bucket),
          setting("scanner").map(FilesConfig::scanner),
          setting("largest").map(it -> Long.parseLong(it) * MEGABYTE).orElse(Vault.USUAL));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<String> setting(String name) {
    return config.getOptionalValue("candour.files." + name, String.class);
  }

  private PieceStore bucket(String address) {
    return new Bucket(
        URI.create(address), part("store.region"), part("store.id"), part("store.secret"));
  }

  private String part(String name) {
    return config.getValue("candour.files." + name, String.class);
  }

  private static Scanner scanner(String address) {
    int colon = address.lastIndexOf(':');
    return new Scanner(
        InetSocketAddress.createUnresolved(
            address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
  }
}
