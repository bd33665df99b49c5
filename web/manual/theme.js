// Follows the theme that was chosen in the dashboard.
document.documentElement.dataset.theme = localStorage.getItem('theme') ?? 'system';
