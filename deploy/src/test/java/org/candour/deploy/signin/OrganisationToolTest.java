package org.candour.deploy.signin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The add-organisation command")
class OrganisationToolTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --name N                                                             | Usage:
      police --name N --domains a.example --issuer I                       | Usage:
      police --name N --domains a.example --issuer I --client              | Usage:
      police --name N --domains a.example --issuer I --client C --colour x | Usage:
      ../up --name N --domains a.example --issuer I --client C             | The alias must be
      police --name N --domains a.example,.* --issuer I --client C         | is not an email domain
      police --name N --domains a.example --issuer I --client C            | Set mp.jwt.verify.issuer
      """)
  void explains_bad_arguments_before_it_connects(String arguments, String expected) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int exitCode =
        OrganisationTool.run(
            List.of(arguments.split(" ", -1)),
            Map.of(),
            new PrintStream(output, true, StandardCharsets.UTF_8));
    assertThat(exitCode).isEqualTo(2);
    assertThat(output.toString(StandardCharsets.UTF_8)).contains(expected);
  }
}
