package org.candour.api;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import org.candour.api.common.filter.PublicEndpoint;
import org.candour.config.FrameworkJsonSchema;
import org.candour.config.LanguageReferenceGenerator;

/** Publishes the definition of the framework language, for authors and editing tools. */
@Path("language")
@PublicEndpoint
public class FrameworkLanguageResource {
  /** Returns the Markdown reference of all keys and their allowed values. */
  @GET
  @Path("reference")
  @Produces("text/markdown;charset=UTF-8")
  public String reference() {
    return LanguageReferenceGenerator.markdown();
  }

  /** Returns the JSON Schema with which an editor can validate a framework. */
  @GET
  @Path("schema")
  @Produces("application/schema+json;charset=UTF-8")
  public byte[] schema() {
    return FrameworkJsonSchema.text();
  }
}
