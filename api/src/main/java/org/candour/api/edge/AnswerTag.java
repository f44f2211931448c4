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
 * Supports conditional GET with a hash of the whole response, sent as {@code Candour-Answer-Tag}.
 *
 * <p>The ETag cannot serve as a cache validator, because it stays the same when a day passes, a
 * name changes or the caller's permissions change.
 */
public final class AnswerTag {
  private static final String HEADER = "Candour-Answer-Tag";

  /** Jackson mix-in that excludes timestamps, which differ on every request, from the hash. */
  @JsonIgnoreProperties({"knownAt", "about"})
  private interface Timeless {}

  /** A response that includes the time at which it was produced. */
  public interface Timed extends JsonBody {}

  /** Sorts map entries, because their iteration order differs between nodes. */
  private static final ObjectWriter WRITER =
      Wire.MAPPER
          .copy()
          .addMixIn(Timed.class, Timeless.class)
          .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

  private AnswerTag() {}

  /**
   * Builds the response with its tag, or 304 if the tag matches {@code If-None-Match}.
   *
   * @param knownAt the raw {@code knownAt} query parameter, if given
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
