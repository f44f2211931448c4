package org.candour.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.candour.application.common.store.policy.PolicyText;

/** The bundled policies and templates, as the texts that a draft starts from. */
public final class PolicyFixtures {
  private PolicyFixtures() {}

  public static PolicyText bundled(String partnership) {
    return in("/frameworks/" + partnership);
  }

  public static PolicyText template(String id) {
    return TemplateCatalogue.current(id);
  }

  private static PolicyText in(String folder) {
    return new PolicyText(read(folder + "/framework.yaml"), read(folder + "/examples.yaml"));
  }

  private static String read(String resource) {
    try (InputStream in =
        Objects.requireNonNull(PolicyFixtures.class.getResourceAsStream(resource))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
