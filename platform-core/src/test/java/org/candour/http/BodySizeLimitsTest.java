package org.candour.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The rest of an oversized request body")
class BodySizeLimitsTest {
  private static final int MEGABYTE = 1024 * 1024;

  @Test
  void is_drained_so_that_the_client_receives_the_response() {
    ByteArrayInputStream rest = new ByteArrayInputStream(new byte[MEGABYTE]);
    BodySizeLimits.drain(rest);
    assertEquals(0, rest.available());
  }

  @Test
  void still_gets_a_response_when_unusually_long() {
    assertEquals(5L << 30, BodySizeLimits.declaredLength("5368709120"));
    assertEquals(0, BodySizeLimits.declaredLength("-1"));
    assertEquals(0, BodySizeLimits.declaredLength(null));
  }

  @Test
  void is_abandoned_if_it_never_ends() {
    ByteArrayInputStream rest = new ByteArrayInputStream(new byte[3 * MEGABYTE]);
    BodySizeLimits.drain(rest);
    assertTrue(rest.available() > MEGABYTE, "left: " + rest.available());
  }
}
