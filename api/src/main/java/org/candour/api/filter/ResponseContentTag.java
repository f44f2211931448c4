package org.candour.api.filter;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.candour.api.json.ApiVersionFallbacks;
import org.candour.api.json.JsonResponse;
import org.candour.api.json.JsonSerialisation;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Supports conditional GET with a hash of the whole response, sent as {@code Candour-Answer-Tag}.
 *
 * <p>The ETag cannot serve as a cache validator, because it stays the same when a day passes, a
 * name changes or the caller's permissions change.
 */
public final class ResponseContentTag {
  private static final String HEADER = "Candour-Answer-Tag";

  /** Jackson mix-in that excludes timestamps, which differ on every request, from the hash. */
  @JsonIgnoreProperties({"knownAt", "about"})
  private interface IgnoreTimestamps {}

  /** A response that includes the time at which it was produced. */
  public interface Timed extends JsonResponse {}

  /** Sorts map entries, because their iteration order differs between nodes. */
  private static final ObjectWriter WRITER =
      JsonSerialisation.MAPPER
          .copy()
          .addMixIn(Timed.class, IgnoreTimestamps.class)
          .writer(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

  private ResponseContentTag() {}

  /**
   * Builds the response with its tag, or 304 if the tag matches {@code If-None-Match}.
   *
   * @param knownAt the raw {@code knownAt} query parameter, if given
   */
  public static Response.ResponseBuilder conditionalResponse(
      Timed body, @Nullable String knownAt, HttpHeaders headers) {
    String tag = of(body, knownAt, headers.getHeaderString(ApiVersionFallbacks.HEADER));
    String ifNoneMatch = headers.getHeaderString(HttpHeaders.IF_NONE_MATCH);
    boolean same =
        ifNoneMatch != null
            && Arrays.stream(ifNoneMatch.split(",")).map(String::strip).anyMatch(tag::equals);
    return (same ? Response.notModified() : Response.ok(body)).header(HEADER, tag);
  }

  private static String of(Timed body, @Nullable String knownAt, @Nullable String apiVersion) {
    try {
      byte[] all = WRITER.writeValueAsBytes(Arrays.asList(knownAt, apiVersion, body));
      return '"' + ByteString.of(all).sha256().hex() + '"';
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
