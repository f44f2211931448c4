package org.candour.http;

import jakarta.ws.rs.Path;
import jakarta.ws.rs.ext.Provider;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Finds the resources and providers of one Jakarta REST application.
 *
 * <p>Two applications share one WAR, so the server's own scanning would expose each one's resources
 * in the other. This scan covers only the application's package and subpackages, in the JAR or
 * directory that contains it, which also leaves out test classes.
 */
public final class ResourceScanner {
  /**
   * The settings of both applications. {@code Location} headers stay relative, so that they do not
   * echo the untrusted {@code Host} header. WADL is off, because the API has an OpenAPI document.
   */
  public static final Map<String, Object> PROPERTIES =
      Map.of(
          "jersey.config.server.headers.location.relative.resolution.disabled", true,
          "jersey.config.server.wadl.disableWadl", true);

  private static final String CLASS_SUFFIX = ".class";

  private ResourceScanner() {}

  /**
   * Returns the classes annotated with {@link Path} or {@link Provider}, and the shared providers.
   *
   * @param sharedProviders providers from outside the application's package
   * @throws IllegalStateException if the scan finds nothing, because the server treats an empty set
   *     as a request to register every class in the WAR
   */
  public static Set<Class<?>> scan(Class<?> application, Class<?>... sharedProviders) {
    Set<Class<?>> classes = new LinkedHashSet<>();
    try {
      for (String name : candidates(application)) {
        Class<?> type = Class.forName(name, false, application.getClassLoader());
        if (type.isAnnotationPresent(Path.class) || type.isAnnotationPresent(Provider.class)) {
          classes.add(type);
        }
      }
    } catch (IOException | URISyntaxException | ClassNotFoundException e) {
      throw new IllegalStateException("Cannot scan " + application.getPackageName(), e);
    }
    if (classes.isEmpty()) {
      throw new IllegalStateException("No resources found in " + application.getPackageName());
    }
    Collections.addAll(classes, sharedProviders);
    return Collections.unmodifiableSet(classes);
  }

  /** Returns the names of the classes under the application's package that may be annotated. */
  private static Set<String> candidates(Class<?> application)
      throws IOException, URISyntaxException {
    File location =
        new File(application.getProtectionDomain().getCodeSource().getLocation().toURI());
    String root = application.getPackageName().replace('.', '/') + "/";
    Set<String> names = new TreeSet<>();
    if (location.isDirectory()) {
      java.nio.file.Path directory = location.toPath();
      try (Stream<java.nio.file.Path> files = Files.walk(directory.resolve(root))) {
        for (java.nio.file.Path file : files.toList()) {
          String name = directory.relativize(file).toString().replace(File.separatorChar, '/');
          if (name.endsWith(CLASS_SUFFIX) && mentionsAnnotation(Files.readAllBytes(file))) {
            names.add(className(name));
          }
        }
      }
    } else {
      try (JarFile jar = new JarFile(location)) {
        for (JarEntry entry : Collections.list(jar.entries())) {
          String name = entry.getName();
          if (name.startsWith(root)
              && name.endsWith(CLASS_SUFFIX)
              && mentionsAnnotation(jar.getInputStream(entry).readAllBytes())) {
            names.add(className(name));
          }
        }
      }
    }
    return names;
  }

  /**
   * Checks the class file's text, so that unrelated classes are never loaded. Some of them extend
   * types that exist only inside the server.
   */
  private static boolean mentionsAnnotation(byte[] classFile) {
    String text = new String(classFile, StandardCharsets.ISO_8859_1);
    return text.contains(Path.class.descriptorString())
        || text.contains(Provider.class.descriptorString());
  }

  private static String className(String fileName) {
    return fileName.substring(0, fileName.length() - CLASS_SUFFIX.length()).replace('/', '.');
  }
}
