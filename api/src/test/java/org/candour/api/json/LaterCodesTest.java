package org.candour.api.json;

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
import org.candour.api.json.LaterCodes.Later;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A code added in a later API version")
class LaterCodesTest {
  private static final LocalDate SPRING = LocalDate.of(2027, 3, 1);
  private static final LocalDate SUMMER = LocalDate.of(2027, 6, 1);

  private enum State {
    OPEN,
    PAUSED,
    PAUSED_BY_COURT
  }

  private record StepDone() {}

  private record StepSkipped() {}

  private record Answer(State state, Class<?> kind) implements JsonBody {}

  private static final LaterCodes CODES =
      new LaterCodes(
          Map.of(
              State.PAUSED, new Later(SPRING, State.OPEN),
              State.PAUSED_BY_COURT, new Later(SUMMER, State.PAUSED),
              StepSkipped.class, new Later(SPRING, StepDone.class)));

  @Test
  void goes_to_programs_that_name_a_description_that_has_it() throws IOException {
    assertEquals(
        "{\"state\":\"paused-by-court\",\"kind\":\"step-skipped\"}", written(SUMMER.toString()));
  }

  @Test
  void is_answered_to_older_programs_as_the_nearest_that_they_know() throws IOException {
    assertEquals("{\"state\":\"paused\",\"kind\":\"step-skipped\"}", written(SPRING.toString()));
    assertEquals("{\"state\":\"open\",\"kind\":\"step-done\"}", written("2026-12-18"));
  }

  @Test
  void never_goes_to_programs_that_name_no_description() throws IOException {
    assertEquals("{\"state\":\"open\",\"kind\":\"step-done\"}", written());
  }

  /** Serialises a response as the service does. */
  private static String written(String... description) throws IOException {
    MultivaluedMap<String, Object> headers = new MultivaluedHashMap<>();
    headers.addAll(LaterCodes.HEADER, (Object[]) description);
    ByteArrayOutputStream to = new ByteArrayOutputStream();
    JsonBodies bodies = new JsonBodies();
    bodies.later = CODES;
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
