package org.candour.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.candour.proof.Verify;
import org.junit.jupiter.api.Test;

class ResourceScannerTest {
  @Test
  void finds_annotated_classes_and_adds_the_shared_providers() {
    assertThat(ResourceScanner.scan(ResourceScanner.class, String.class))
        .containsExactly(
            AdmissionFilter.class, EndpointNameFilter.class, SecurityLogFilter.class, String.class);
  }

  @Test
  void fails_for_a_package_without_resources_even_if_providers_are_shared() {
    assertThatIllegalStateException()
        .isThrownBy(() -> ResourceScanner.scan(Verify.class, EndpointNameFilter.class))
        .withMessageContaining("org.candour.proof");
  }
}
