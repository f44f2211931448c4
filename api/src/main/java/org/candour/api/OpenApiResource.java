package org.candour.api;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import org.candour.api.common.filter.PublicEndpoint;

/** Serves the OpenAPI specification of the REST API. */
@Path("openapi")
@PublicEndpoint
public class OpenApiResource {
  /** Returns the specification as YAML. */
  @GET
  @Produces("application/yaml")
  public byte[] document() {
    try (InputStream document =
        Objects.requireNonNull(
            OpenApiResource.class.getResourceAsStream("/META-INF/openapi.yaml"))) {
      return document.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
