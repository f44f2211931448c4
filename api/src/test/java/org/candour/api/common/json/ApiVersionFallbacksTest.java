package org.candour.api.common.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Map;
import org.candour.api.common.json.ApiVersionFallbacks.Fallback;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A code added in a later API version")
class ApiVersionFallbacksTest {
  private static final LocalDate SPRING = LocalDate.of(2027, 3, 1);
  private static final LocalDate SUMMER = LocalDate.of(2027, 6, 1);

  private enum State {
    OPEN,
    PAUSED,
    PAUSED_BY_COURT
  }

  private record StepDone() {}

  private record StepSkipped() {}

  private record Answer(State state, Class<?> kind) implements JsonResponse {}

  private static final ApiVersionFallbacks CODES =
      new ApiVersionFallbacks(
          Map.of(
              State.PAUSED, new Fallback(SPRING, State.OPEN),
              State.PAUSED_BY_COURT, new Fallback(SUMMER, State.PAUSED),
              StepSkipped.class, new Fallback(SPRING, StepDone.class)));

  @Test
  void is_sent_to_clients_whose_api_version_has_it() throws IOException {
    assertEquals(
        "{\"state\":\"paused-by-court\",\"kind\":\"step-skipped\"}", written(SUMMER.toString()));
  }

  @Test
  void falls_back_to_the_nearest_known_code_for_older_clients() throws IOException {
    assertEquals("{\"state\":\"paused\",\"kind\":\"step-skipped\"}", written(SPRING.toString()));
    assertEquals("{\"state\":\"open\",\"kind\":\"step-done\"}", written("2026-12-18"));
  }

  @Test
  void is_never_sent_to_clients_that_name_no_api_version() throws IOException {
    assertEquals("{\"state\":\"open\",\"kind\":\"step-done\"}", written());
  }

  /** Serialises a response as the service does. */
  private static String written(String... apiVersion) throws IOException {
    MultivaluedMap<String, Object> headers = new MultivaluedHashMap<>();
    headers.addAll(ApiVersionFallbacks.HEADER, (Object[]) apiVersion);
    ByteArrayOutputStream to = new ByteArrayOutputStream();
    JsonMessageBodyProvider bodies = new JsonMessageBodyProvider();
    bodies.fallbacks = CODES;
    bodies.writeTo(
        new Answer(State.PAUSED_BY_COURT, StepSkipped.class),
        Answer.class,
        Answer.class,
        new Annotation[0],
        MediaType.APPLICATION_JSON_TYPE,
        headers,
        to);
    return to.toString(StandardCharsets.UTF_8);
  }
}
