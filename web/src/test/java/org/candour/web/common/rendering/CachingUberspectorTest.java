package org.candour.web.common.rendering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringWriter;
import java.util.HashMap;
import java.util.Map;
import org.apache.velocity.VelocityContext;
import org.apache.velocity.app.VelocityEngine;
import org.apache.velocity.exception.MethodInvocationException;
import org.junit.jupiter.api.Test;

class CachingUberspectorTest {
  private final VelocityEngine engine = new VelocityEngine(TemplateRenderer.settings());

  /** Public, because templates can read only public types. */
  public record Agency(String name) {}

  private String render(String template, Object value) {
    StringWriter out = new StringWriter();
    engine.evaluate(new VelocityContext(new HashMap<>(Map.of("it", value))), out, "test", template);
    return out.toString();
  }

  @Test
  void reads_each_object_and_never_an_earlier_one() {
    assertThat(render("$it.name", new Agency("Police"))).isEqualTo("Police");
    assertThat(render("$it.name", new Agency("Health"))).isEqualTo("Health");
    assertThat(render("$it.name", new HashMap<>(Map.of("name", "School")))).isEqualTo("School");
    assertThat(render("$it.name", new HashMap<>(Map.of("name", "Council")))).isEqualTo("Council");
  }

  @Test
  void refuses_reflection_and_unknown_properties_every_time() {
    for (String template : new String[] {"$it.class.classLoader", "$it.missing"}) {
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThatThrownBy(() -> render(template, new Agency("Police")))
            .isInstanceOf(MethodInvocationException.class);
      }
    }
  }
}
