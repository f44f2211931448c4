package org.candour.api.common.filter;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A response is compressed")
class GzipResponseFilterTest {
  @ParameterizedTest
  @ValueSource(strings = {"gzip", "GZip", "br, gzip, deflate", "gzip;q=1.0", "br,gzip ; q=0.001"})
  void for_a_client_that_accepts_gzip(String accepted) {
    assertTrue(GzipResponseFilter.acceptsGzip(accepted));
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(strings = {"identity", "br", "*", "gzip;q=0", "br, gzip;q=0.000", "gzipped", ";;,"})
  void and_for_no_other_client(String accepted) {
    assertFalse(GzipResponseFilter.acceptsGzip(accepted));
  }
}
