package org.candour.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Loads the one application class that the launcher names in a string from the distribution. */
class ApplicationBridgeIT {
  private final Installation installation =
      new Installation(Path.of(System.getProperty("candour.test.dist")));

  @Test
  void the_entry_point_runs_in_its_own_class_loader() throws Exception {
    ClassLoader launcher = Thread.currentThread().getContextClassLoader();

    Optional<String> suggestion =
        ApplicationBridge.call(
            installation,
            tools -> {
              assertThat(tools.getClass().getClassLoader())
                  .isNotSameAs(launcher)
                  .isSameAs(Thread.currentThread().getContextClassLoader());
              return tools.suggestSpelling("mail.hots", List.of("mail.host", "home"));
            });

    assertThat(suggestion).contains("mail.host");
    assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(launcher);
  }

  @Test
  void even_an_error_is_wrapped_with_its_reason_kept_out_of_the_message() {
    ApplicationBridge.Task<Integer> failing =
        tools -> {
          throw new NoClassDefFoundError("first line\nsecond line");
        };

    assertThatThrownBy(() -> ApplicationBridge.call(installation, failing))
        .hasMessageNotContaining("first line")
        .isInstanceOfSatisfying(
            ApplicationToolException.class,
            failure -> assertThat(failure.reason()).isEqualTo("first line"));
  }
}
