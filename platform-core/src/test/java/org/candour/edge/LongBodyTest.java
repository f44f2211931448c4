package org.candour.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The rest of an oversized request body")
class LongBodyTest {
  private static final int MEGABYTE = 1024 * 1024;

  @Test
  void is_read_to_its_end_so_that_whoever_sends_hears_the_answer() {
    ByteArrayInputStream rest = new ByteArrayInputStream(new byte[MEGABYTE]);
    LongBody.throwAway(rest);
    assertEquals(0, rest.available());
  }

  @Test
  void is_told_also_where_it_is_longer_than_most() {
    assertEquals(5L << 30, LongBody.told("5368709120"));
    assertEquals(0, LongBody.told("-1"));
    assertEquals(0, LongBody.told(null));
  }

  @Test
  void is_left_when_it_goes_on_and_on() {
    ByteArrayInputStream rest = new ByteArrayInputStream(new byte[3 * MEGABYTE]);
    LongBody.throwAway(rest);
    assertTrue(rest.available() > MEGABYTE, "left: " + rest.available());
  }
}
