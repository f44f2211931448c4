package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.Sample;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
class UntouchedFormTest {
  private static final Pattern HAS_FORM =
      Pattern.compile(
          "(bodies|ladders|case duties|reviews\\.[^.]+\\.steps)\\.[^.]+|.*(referral|(steps|duties)\\.[^.]+)\\.(asks|options)");

  static Stream<String> policies() {
    return Author.policies()
        .sorted(Comparator.reverseOrder())
        .limit(Sample.size(1, Integer.MAX_VALUE));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void saving_any_form_as_it_opened_changes_nothing(String resource) {
    Author bundled = new Author(resource);
    List<String> paths =
        bundled.policy().layout().paths().stream().filter(HAS_FORM.asMatchPredicate()).toList();

    assertThat(paths).hasSizeGreaterThan(20);
    for (String path : Sample.of(4, paths)) {
      BuilderForm.Result result = bundled.submit(path);
      assertThat(result.errors()).as(path).isEmpty();
      assertThat(result.text().equals(bundled.policy().yaml())).as(path).isTrue();
    }
  }
}
