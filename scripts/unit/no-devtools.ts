/** Runs before `react-dom` is loaded. React's development build prepares a lot for a browser's developer tools. */
import React from 'react';

// Where React finds these functions, it describes every render, which takes a tenth of the time of a test.
Object.assign(console, { timeStamp: undefined, createTask: undefined });

// React records the stack of each new element until this count has reached its limit, which takes another tenth.
Object.defineProperty(
  Reflect.get(React, '__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE'),
  'recentlyCreatedOwnerStacks',
  { get: () => Infinity, set: () => {} },
);
