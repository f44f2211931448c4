package org.candour.api.common.filter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A minimal response")
class ReturnPreferenceTest {
  @ParameterizedTest
  @ValueSource(strings = {"return=minimal", "wait=5, Return = \"minimal\"; a=b"})
  void is_asked_for_by(String header) {
    assertThat(ReturnPreference.isMinimal(header)).isTrue();
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(
      strings = {
        "return=representation, return=minimal",
        "no-return=minimal",
        "return=minimally",
        "return"
      })
  void is_not_asked_for_by(String header) {
    assertThat(ReturnPreference.isMinimal(header)).isFalse();
  }
}
