package org.candour.api.edge;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.candour.api.json.JsonBody;
import org.candour.api.json.LaterCodes;
import org.candour.api.json.Wire;
import org.candour.proof.Octets;
import org.jspecify.annotations.Nullable;

/**
 * A tag over all that an answer says. The ETag will not do for that: it stays while a day passes, a
 * name changes, or somebody may see more or less.
 */
public final class AnswerTag {
  private static final String HEADER = "Candour-Answer-Tag";

  /** The moment of asking is another each time. */
  @JsonIgnoreProperties({"knownAt", "about"})
  private interface Timeless {}

  /** Of an answer that says at which moment it was given. */
  public interface Timed extends JsonBody {}

  /** In one order, which maps have not from one node to another. */
  private static final ObjectWriter WRITER =
      Wire.MAPPER
          .copy()
          .addMixIn(Timed.class, Timeless.class)
          .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

  private AnswerTag() {}

  /**
   * The answer with its tag, or 304 for whoever has it.
   *
   * @param knownAt the moment as it was asked for, if one was
   */
  public static Response.ResponseBuilder answer(
      Timed body, @Nullable String knownAt, HttpHeaders headers) {
    String tag = of(body, knownAt, headers.getHeaderString(LaterCodes.HEADER));
    String held = headers.getHeaderString(HttpHeaders.IF_NONE_MATCH);
    boolean same =
        held != null && Arrays.stream(held.split(",")).map(String::strip).anyMatch(tag::equals);
    return (same ? Response.notModified() : Response.ok(body)).header(HEADER, tag);
  }

  private static String of(Timed body, @Nullable String knownAt, @Nullable String description) {
    try {
      byte[] all = WRITER.writeValueAsBytes(Arrays.asList(knownAt, description, body));
      return '"' + Octets.of(all).sha256().hex() + '"';
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
