package org.candour.deploy.launch;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** A JUnit parameter resolver that shares one running demo among all tests that request it. */
public final class SharedService implements ParameterResolver {
  private static final ProcessScopedResource<RunningService> SERVICE =
      new ProcessScopedResource<>(RunningService::start);

  public static RunningService get() {
    return SERVICE.get();
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == RunningService.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return get();
  }
}
