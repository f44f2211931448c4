package org.candour.deploy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import jakarta.persistence.Converter;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.MappedSuperclass;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The persistence unit")
class PersistenceUnitTest {
  @Test
  void lists_every_managed_class() throws IOException {
    List<String> managed =
        ProductClasses.ALL.stream()
            .filter(
                type ->
                    Stream.of(
                            Entity.class, Converter.class, Embeddable.class, MappedSuperclass.class)
                        .anyMatch(type::isAnnotatedWith))
            .map(JavaClass::getName)
            .toList();

    try (InputStream unit = getClass().getResourceAsStream("/META-INF/candour-persistence.xml")) {
      String xml = new String(unit.readAllBytes(), StandardCharsets.UTF_8);
      assertThat(
              Pattern.compile("<class>(.+)</class>")
                  .matcher(xml)
                  .results()
                  .map(match -> match.group(1)))
          .isNotEmpty()
          .containsExactlyInAnyOrderElementsOf(managed);
    }
  }
}
