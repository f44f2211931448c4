package org.candour.deploy.audittrail;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.proof.SigningKey;
import org.candour.proof.TreeHeadDirectory;
import org.eclipse.microprofile.config.Config;

/**
 * Produces the tree head signing key and the directory that stores heads outside the database, from
 * {@code candour.heads.key} and {@code candour.heads.folder}. The launcher sets both, generating a
 * key if none is configured.
 */
@SingletonBean
public class TreeHeadSigningConfig {
  private final Config config;

  @Inject
  public TreeHeadSigningConfig(Config config) {
    this.config = config;
  }

  @Produces
  @Singleton
  SigningKey key() {
    Path file = Path.of(config.getValue("candour.heads.key", String.class));
    SigningKey key;
    try {
      key = SigningKey.ofPem(Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!key.isConsistent()) {
      throw new IllegalStateException(
          "Self-test failed: a signature made with "
              + file
              + " does not verify against its public key");
    }
    return key;
  }

  @Produces
  @Singleton
  TreeHeadDirectory folder() {
    return new TreeHeadDirectory(Path.of(config.getValue("candour.heads.folder", String.class)));
  }
}
