package org.candour.deploy.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.candour.config.FrameworkReader;
import org.candour.engine.Engine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The engine's guide")
class EngineGuideTest {
  private static final Path PAGE = Path.of("../platform-core/docs/engine.md");
  private static final String PROGRAM =
      """
      %s
      public class Guide {
        public static void run(Path directory, java.io.PrintStream out) throws Exception {
          %s
        }
      }
      """;

  @TempDir Path directory;

  @Test
  void shows_what_its_code_prints() throws Exception {
    Files.writeString(
        directory.resolve(PolicyManual.FRAMEWORK), PolicyManual.finished(PolicyManual.FRAMEWORK));
    // other tests share this process's working directory and standard output
    String statements =
        blocks("java", "").replace("Path.of(", "directory.resolve(").replace("System.out.", "out.");

    compile(PROGRAM.formatted(blocks("java", "imports"), statements));

    assertThat(run()).isNotEmpty().isEqualToNormalizingNewlines(blocks("text", ""));
  }

  private static String blocks(String language, String label) throws IOException {
    return PolicyManual.blocks(PAGE).stream()
        .filter(block -> block.language().equals(language) && block.file().equals(label))
        .map(PolicyManual.Block::text)
        .collect(joining());
  }

  private void compile(String program) throws IOException, URISyntaxException {
    Path source = Files.writeString(directory.resolve("Guide.java"), program);
    String classPath =
        location(Engine.class) + File.pathSeparator + location(FrameworkReader.class);
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, "-proc:none", "-cp", classPath, source.toString());
    assertThat(status).as(errors.toString(UTF_8)).isZero();
  }

  private static Path location(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  private String run() throws IOException, ReflectiveOperationException {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    URL[] compiled = {directory.toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(compiled, getClass().getClassLoader())) {
      loader
          .loadClass("Guide")
          .getMethod("run", Path.class, PrintStream.class)
          .invoke(null, directory, new PrintStream(printed, true, UTF_8));
    }
    return printed.toString(UTF_8);
  }
}
